//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../shared/tools/Tools?java
//RUNTIME_OPTIONS -Dcatalog.main=tools.Tools
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
