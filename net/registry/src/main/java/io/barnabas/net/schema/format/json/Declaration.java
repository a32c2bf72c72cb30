package io.barnabas.net.schema.format.json;

import io.barnabas.net.schema.format.typed.Typing;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a schema says about the types of the JSON values in one place. It does not validate them. */
interface Declaration {
    Declaration NONE = SchemaDeclaration.of(List.of(), Typing.PLAIN);

    /** See {@link DataType.Struct#name}. */
    String name();

    /** The types without parts that the values may have. */
    List<JsonScalar> scalars();

    Map<String, Declaration> properties();

    Declaration items();

    /** Returns the declaration of all members of an object, if the values are objects without declared properties. */
    Optional<Declaration> members();

    /** Whether it says nothing. */
    boolean isEmpty();
}
