//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../docs/comparison/BenchBroker?java
//RUNTIME_OPTIONS -Dcatalog.main=comparison.BenchBroker
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
