//SOURCES GalleryNode.java

import node.Request;

/** The messages of a node whose unique IDs are strings. */
abstract class TextIdNode extends GalleryNode {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(String id) {}
}
