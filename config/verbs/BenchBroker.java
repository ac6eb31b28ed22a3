//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../shared/broker/benchmark/comparison/BenchBroker?java
//RUNTIME_OPTIONS -Dcatalog.main=broker.benchmark.comparison.BenchBroker
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
