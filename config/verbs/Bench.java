//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../shared/bench/Bench?java
//RUNTIME_OPTIONS -Dcatalog.main=cli.Bench
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
