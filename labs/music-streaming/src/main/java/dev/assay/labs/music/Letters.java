package dev.assay.labs.music;

/** Decomposes letters, as {@code java.text.Normalizer} does. This is not a port call. */
public interface Letters {
    /**
     * Returns the text in Unicode's form NFD: every letter with marks becomes the base letter followed by its marks, as
     * characters of type {@link Character#NON_SPACING_MARK}. A letter that is not a composition stays unchanged, such
     * as d with stroke, U+0111.
     */
    String decompose(String text);
}
