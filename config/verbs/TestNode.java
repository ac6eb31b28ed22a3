//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../shared/junit/testnode/TestNode?java
//RUNTIME_OPTIONS -Dcatalog.main=junit.testnode.TestNode
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
