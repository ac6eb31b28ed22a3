/**
 * Keeps a handed-in node from the instructor's machine and from its own mark. The {@link workshop.sandbox.Sandbox}
 * limits what its process can reach, and the {@link workshop.sandbox.AllowList} limits what its code can call.
 * Internal: any release may change it.
 */
package workshop.sandbox;
