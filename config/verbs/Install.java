//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../shared/junit/install/Install?java
//RUNTIME_OPTIONS -Dcatalog.main=junit.install.Install
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
