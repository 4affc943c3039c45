/** One text as the bytes that different programs write. */

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le')

/** With a byte order mark and CRLF, as on Windows. */
export function savedAs(text: string): Record<string, Buffer> {
  const marked = `\uFEFF${text.replace(/\r?\n/g, '\r\n')}`
  return { 'UTF-8': Buffer.from(marked), 'UTF-16LE': utf16(marked), 'UTF-16BE': utf16(marked).swap16() }
}

/** Each has the line of its first invalid byte. @param text ASCII */
export function undecodable(text: string): Record<string, { bytes: Buffer; line: number }> {
  const line = text.split('\n').length
  return {
    'Windows-1252': { bytes: Buffer.from(`${text}é\n`, 'latin1'), line },
    'UTF-8 cut inside a character': { bytes: Buffer.from(`${text}★`).subarray(0, -1), line },
    'UTF-16 cut inside a character': { bytes: utf16(`\uFEFF${text}★`).subarray(0, -1), line },
    'UTF-16LE without a mark': { bytes: utf16(text), line: 1 },
    'UTF-16BE without a mark': { bytes: utf16(text).swap16(), line: 1 },
  }
}
