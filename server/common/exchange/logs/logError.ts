import { parseLogJson } from './logJson.js'

/** Fault in a log, with its place in the file. */
export class LogError extends Error {
  override readonly name = 'LogError'

  constructor(file: string, place: string, message: string) {
    super(`${file}${place ? `, ${place}` : ''}: ${message}`)
  }
}

/**
 * Parses JSON as {@link parseLogJson} does.
 * @param line in the file where the text begins, from 1
 * @throws LogError if the text is no JSON
 */
export function parsed(text: string, file: string, line = 1, largeInteger?: (digits: string) => unknown): unknown {
  try {
    return parseLogJson(text, largeInteger)
  } catch (error) {
    const { message } = error as Error
    const isIncomplete = /end of JSON|Unterminated|Expected .* at the end|after .* at position (\d+)$/.test(message)
    const [, digits] = /position (\d+)/.exec(message) ?? []
    const at = digits === undefined ? text.length : Number(digits)
    const place = `line ${line + text.slice(0, at).split('\n').length - 1}`
    if (isIncomplete && at >= text.trimEnd().length - 1)
      throw new LogError(
        file,
        place,
        'the file ends in the middle of this entry. Was it cut while the system wrote it?',
      )
    throw new LogError(file, place, `this is not valid JSON: ${message.replace(/ in JSON| \(line.*$/g, '')}.`)
  }
}
