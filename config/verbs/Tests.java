//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../tests/Tests?java
//RUNTIME_OPTIONS -Dcatalog.main=Tests
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
