//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../docs/browser/BenchReport?java
//RUNTIME_OPTIONS -Dcatalog.main=browser.BenchReport
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
