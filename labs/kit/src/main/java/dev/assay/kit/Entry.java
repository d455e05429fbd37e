package dev.assay.kit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Annotates a lab's solution interface with the name of the class through which the lab's tests reach a solution. That
 * class implements the interface and has a public constructor without parameters. The skeleton contains it, already
 * complete.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Entry {
    /** The fully qualified name of the entry class, for example {@code raft.Solution}. */
    String value();
}
