//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../config/BenchBroker?java
//RUNTIME_OPTIONS -Dcatalog.main=tools.broker.BenchBroker
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
