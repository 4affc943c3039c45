import type { Protocol } from '../../protocols/model/index.js'

/** The protocol with only the named properties. */
export const only = (protocol: Protocol, names: readonly string[] | undefined): Protocol =>
  names
    ? { ...protocol, properties: Object.fromEntries(names.map((name) => [name, protocol.properties[name]])) }
    : protocol
