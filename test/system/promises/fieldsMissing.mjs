/**
 * Paths of the fields that a document had and a later one lacks, or has with a value of another type. Keys that are
 * names of a protocol count too.
 */
export function fieldsMissing(then, now, at = '') {
  if (Array.isArray(then)) {
    if (!Array.isArray(now)) return [at]
    // lists may differ in length, so only their first items are compared
    return then.length > 0 && now.length > 0 ? fieldsMissing(then[0], now[0], `${at}[0]`) : []
  }
  if (typeof then !== 'object' || then === null) return typeof now === typeof then ? [] : [at]
  if (typeof now !== 'object' || now === null) return [at]
  return Object.entries(then).flatMap(([key, value]) =>
    key in now ? fieldsMissing(value, now[key], `${at}.${key}`) : [`${at}.${key}`],
  )
}
