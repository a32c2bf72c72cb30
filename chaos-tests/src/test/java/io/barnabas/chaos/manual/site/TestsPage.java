package io.barnabas.chaos.manual.site;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the pages, relative to {@code docs/}, whose commands a test runs. Every task page must be named by a test. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface TestsPage {
    String[] value();
}
