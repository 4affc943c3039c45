/** Lets the machines of a random protocol make choices, in place of some of their fixed actions and guards. */
import type { MachineSpec } from './randomMachine.js'
import type { ProtocolSpec } from './randomProtocol.js'

export const withChoices = (spec: ProtocolSpec): ProtocolSpec => ({
  ...spec,
  roles: spec.roles.map((role) => {
    // Choices of several nodes at their start multiply to more initial states than the reference can search.
    const choosesAtStart = role.count === 1
    const machine = changed(role.machine, choosesAtStart ? [] : ['entry', 'always']) as MachineSpec
    return { ...role, machine: { ...machine, choosesAtStart } }
  }),
})

/** @param kept keys whose values stay as they are */
function changed(value: unknown, kept: readonly string[]): unknown {
  if (Array.isArray(value)) return value.map((item) => changed(item, kept))
  if (typeof value !== 'object' || value === null) return value
  const part = value as { do?: string; k?: unknown; than?: number }
  if (part.do === 'count') return { do: 'countAny' }
  if ((part.do === 'send' || part.do === 'broadcast') && part.k === 1) return { ...part, do: 'sendAny' }
  if (part.do === 'put' || part.do === 'add') return { do: 'toggleAny' }
  if (part.than === 2) return { if: 'toss', than: 0 }
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, kept.includes(key) ? item : changed(item, kept)]),
  )
}
