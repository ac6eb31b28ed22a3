//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../shared/cli/Bench?java
//RUNTIME_OPTIONS -Dcatalog.main=cli.Bench
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
