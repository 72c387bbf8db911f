package org.alphadelta.core;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an amount of credits in a value that a journal event can contain. It stays a string in JSON
 * even where heights are numbers, because jq and JavaScript round numbers above 2^53.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Credits {}
