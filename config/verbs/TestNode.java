//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../shared/testnode/TestNode?java
//RUNTIME_OPTIONS -Dcatalog.main=testnode.TestNode
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
