/** Recognises Temporal's objects by their tags, which a polyfill has too. They have no keys that show what they hold. */

/** `Instant` for a `Temporal.Instant`; `undefined` for an object that is not Temporal's. */
export const temporalKindOf = (object: object): string | undefined =>
  /^\[object Temporal\.(\w+)]$/.exec(Object.prototype.toString.call(object))?.[1]

export const isTemporalValue = (object: object): boolean =>
  /^(Duration|Instant|Plain\w+|ZonedDateTime)$/.test(temporalKindOf(object) ?? '')
