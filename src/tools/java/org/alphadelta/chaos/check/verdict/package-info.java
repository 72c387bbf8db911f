/**
 * Runs all properties over a history, and gives the verdict. Read {@link
 * org.alphadelta.chaos.check.verdict.Checker} first.
 */
@NullMarked
package org.alphadelta.chaos.check.verdict;

import org.jspecify.annotations.NullMarked;
