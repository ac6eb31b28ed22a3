//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../tests/Tests?java
//RUNTIME_OPTIONS -Dcatalog.main=Tests
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
