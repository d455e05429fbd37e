package dev.assay.labs.adclick;

import java.util.Optional;

/** The ads that exist. A lookup is not a port call, and never fails. */
public interface AdCatalog {
    /** Where a click on the ad leads; empty if there is no such ad, or if the id is {@code null}. */
    Optional<String> redirectUrl(String adId);
}
