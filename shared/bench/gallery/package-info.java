/** Tests the judge on known nodes. Internal: any release may change it. */
package bench.gallery;
