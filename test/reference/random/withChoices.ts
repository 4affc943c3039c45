/** Lets the machines of a random protocol make choices, in place of some of their fixed actions and guards. */
import type { MachineSpec } from './randomMachine.js'
import type { ProtocolSpec } from './randomProtocol.js'

export const withChoices = (spec: ProtocolSpec): ProtocolSpec => ({
  ...spec,
  roles: spec.roles.map((role, index) => ({
    ...role,
    machine: { ...(changed(role.machine) as MachineSpec), choosesAtStart: index === 1 },
  })),
})

function changed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(changed)
  if (typeof value !== 'object' || value === null) return value
  const part = value as { do?: string; if?: string; type?: string; k?: unknown; by?: number; than?: number }
  if (part.do === 'count' || part.do === 'reset') return { do: 'countAny' }
  if ((part.do === 'send' || part.do === 'broadcast') && part.k !== 0) return { ...part, do: 'sendAny' }
  if (part.do === 'put' || part.do === 'empty') return { do: 'toggleAny' }
  if (part.than === 2) return { if: 'toss', than: 0 }
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, changed(item)]))
}
