/** Converts bytes to text and back without loss, so that damaged and binary files open and keep their bytes. */

/**
 * Decodes UTF-8. A byte order mark stays in the text. A byte that is not UTF-8 becomes the lone surrogate
 * U+DC00 + byte, which no UTF-8 text holds, so that `encodeText(decodeText(bytes))` are the same bytes.
 */
export function decodeText(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes)
  } catch {
    return decodeMixed(bytes)
  }
}

/** Encodes as UTF-8. Each lone surrogate that `decodeText` made becomes its byte again. */
export function encodeText(text: string): Uint8Array {
  const encoder = new TextEncoder()
  // With the `u` flag, the pattern does not match the halves of a surrogate pair, only lone surrogates.
  const parts = text.split(/([\uDC80-\uDCFF])/u)
  if (parts.length === 1) return encoder.encode(text)
  const encoded = parts.map((part, index) =>
    index % 2 === 1 ? Uint8Array.of(part.charCodeAt(0) - 0xdc00) : encoder.encode(part),
  )
  const bytes = new Uint8Array(encoded.reduce((length, part) => length + part.length, 0))
  let at = 0
  for (const part of encoded) {
    bytes.set(part, at)
    at += part.length
  }
  return bytes
}

/** Offset of the first byte that is not UTF-8; the length of `bytes` if all are. */
export function firstForeignByte(bytes: Uint8Array): number {
  let at = 0
  while (at < bytes.length) {
    const length = characterLength(bytes, at)
    if (length === 0) break
    at += length
  }
  return at
}

/** Decoder that throws for a byte that is not UTF-8. */
export const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

function decodeMixed(bytes: Uint8Array): string {
  const parts: string[] = []
  let valid = 0
  const flush = (end: number) => {
    if (end > valid) parts.push(utf8.decode(bytes.subarray(valid, end)))
  }
  for (let at = 0; at < bytes.length;) {
    const length = characterLength(bytes, at)
    if (length === 0) {
      flush(at)
      parts.push(String.fromCharCode(0xdc00 + (bytes[at] ?? 0)))
      valid = at + 1
    }
    at += length || 1
  }
  flush(bytes.length)
  return parts.join('')
}

/** Length in bytes of the UTF-8 character at `at`, by the table of RFC 3629; 0 if there is none. */
function characterLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at] ?? 0
  if (first < 0x80) return 1
  const length =
    first >= 0xc2 && first <= 0xdf ? 2 : first >= 0xe0 && first <= 0xef ? 3 : first >= 0xf0 && first <= 0xf4 ? 4 : 0
  // Restricting the second byte rejects overlong forms, surrogates, and code points beyond U+10FFFF.
  const least = first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80
  const most = first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf
  for (let index = 1; index < length; index++) {
    const byte = bytes[at + index] ?? 0
    if (byte < (index === 1 ? least : 0x80) || byte > (index === 1 ? most : 0xbf)) return 0
  }
  return length
}
