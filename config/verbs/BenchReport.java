//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../tests/browser/BenchReport?java
//RUNTIME_OPTIONS -Dcatalog.main=browser.BenchReport
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
