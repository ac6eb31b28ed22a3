//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../shared/tools/format/Format?java
//RUNTIME_OPTIONS -Dcatalog.main=tools.format.Format
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
