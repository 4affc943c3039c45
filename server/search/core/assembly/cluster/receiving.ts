/** Takes the states that other machines have sent; see `sending.ts`. */
import { field_words, get } from '../memory'
import { kept } from '../moves'
import { furnishRows, row, row_before, row_configuration, row_flags, row_key, row_parent } from '../rows'
import { settle } from '../settling'
import { unknown } from '../tables/configurations'
import { setComponent } from '../tables/layout'
import { stateKey } from '../thread'

/**
 * Adds states to the table, and has the new ones judged. A state is the number of its changes, then a component and its
 * value for each change. The changes apply to the state before it; the first state has all components.
 *
 * @param from address of the first state
 * @param predecessor number that is stored as the predecessor of the first state. Each further state has the next one.
 */
export function receive(from: u32, count: u32, predecessor: u32): void {
  furnishRows()
  memory.fill(stateKey, 0, (get(field_words) + 2) << 2)
  for (let i: u32 = 0; i < count; i++) {
    const end = from + 4 + (load<u32>(from) << 3)
    for (from += 4; from < end; from += 8) setComponent(stateKey, load<u32>(from), load<u32>(from, 4))
    const bytes = get(field_words) << 2
    for (let at: u32 = 0; at < bytes; at += 8) store<u64>(row + row_key + at, load<u64>(stateKey + at))
    store<u32>(row, predecessor + i, row_parent)
    store<u32>(row, unknown, row_before)
    store<u32>(row, unknown, row_configuration)
    store<u32>(row, 0, row_flags)
    if (!kept()) return
    if ((i & 63) === 63) settle()
  }
  settle()
}
