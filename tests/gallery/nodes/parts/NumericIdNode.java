//SOURCES GalleryNode.java

import node.Request;

/** The messages of a node whose unique IDs are numbers. */
abstract class NumericIdNode extends GalleryNode {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(long id) {}
}
