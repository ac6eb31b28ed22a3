/** The headers of variants and of known wrong nodes. Internal: any release may change it. */
package bench.gallery;
