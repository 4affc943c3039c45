import { displayText } from '../../common/text/index.js'
import { outputOf } from './kernel/display.js'

/**
 * Shows a value. In a notebook the value appears below the cell: a protocol as a card, a report as a drawing. Any other
 * program prints it to the console as text.
 *
 * @example show(raft)
 */
export function show(value: unknown): void {
  const output = outputOf(value)
  console.log(output.type === 'value' ? displayText(output) : output.text)
}
