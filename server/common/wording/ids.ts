/**
 * Shortens the UUIDs that a model generates. They end in check digits, which set them apart from a user's or a log's:
 * these may differ in any one place, so they are shown whole.
 */

const checkDigits = 6
export const shownDigits = 8
export const uuids = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g

/** Replaces the last digits of a UUID with the FNV-1a hash of the others. */
export function withCheckDigits(uuid: string): string {
  const body = uuid.slice(0, -checkDigits)
  let hash = 0x811c9dc5
  for (let at = 0; at < body.length; at++) hash = Math.imul(hash ^ body.charCodeAt(at), 0x01000193)
  return body + (hash >>> 8).toString(16).padStart(checkDigits, '0')
}

/** `order-9b2e41c7…`. Versions other than 4 begin with the time, so their end is shown. */
export const withShortIds = (text: string): string =>
  text.replace(uuids, (uuid) => {
    if (uuid !== withCheckDigits(uuid)) return uuid
    return uuid.split('-')[2].startsWith('4') ? `${uuid.slice(0, shownDigits)}…` : `…${uuid.slice(-shownDigits)}`
  })
