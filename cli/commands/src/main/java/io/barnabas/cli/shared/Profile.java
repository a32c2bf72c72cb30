package io.barnabas.cli.shared;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A name for the connection options of a cluster.
 *
 * @param clientConfig the file with the login. A profile has only its path, so that a new password needs no new profile
 * @param clusterId empty in a profile that release 0.3.0 has added
 */
public record Profile(String name, String bootstrap, Optional<Path> clientConfig, Optional<String> clusterId) {}
