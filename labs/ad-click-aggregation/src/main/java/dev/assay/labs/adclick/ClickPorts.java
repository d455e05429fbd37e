package dev.assay.labs.adclick;

import dev.assay.kit.port.Cache;
import dev.assay.kit.port.Log;
import dev.assay.kit.port.Signer;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Topic;

/**
 * What the click endpoint works with.
 *
 * @param ads which ads there are
 * @param cache which impressions are in the log for certain; may lose entries, may be down, and times out after 50 ms
 * @param log where clicks go; times out after 300 ms
 * @param clickTopic their topic
 * @param signer makes tokens' signatures
 * @param time this machine's clock, which is accurate
 */
public record ClickPorts(AdCatalog ads, Cache cache, Log log, Topic<LogEvent> clickTopic, Signer signer, Time time) {}
