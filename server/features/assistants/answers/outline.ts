/** `outline_protocol`: the protocols and machines of a notebook, without running it. */

import type { StateOutline } from '../../../common/report/outline.js'
import { sumOf } from '../../../common/util/collections.js'
import { lintCells, lintSettings } from '../../../frontends/terminal/lintCells.js'
import { fileRangeOf, machineIndexOf } from '../../../frontends/terminal/machineIndexOf.js'
import type { Machine, StateNode } from '../../../runtime/language/machines/machine.js'
import type { MachineIndex } from '../../../runtime/language/machines/machineIndex.js'
import { machineOutline } from '../../../runtime/language/machines/machineOutline.js'
import type { Place } from '../../../runtime/language/machines/reading/place.js'
import type { Call } from '../call.js'
import { namesOf, notebookFor, notebooksOf, placeText, Refusal } from '../notebooks.js'
import type { ToolInputs } from '../tools.js'

/** Maximum number of transitions in an answer about all machines. */
const maxTransitions = 80

export function outlineProtocol(input: ToolInputs['outline_protocol'], { workspace, options }: Call): object {
  if (input.file === undefined && input.text === undefined) {
    const all = notebooksOf(workspace)
    if (all.length > 1) return { notebooks: namesOf(all, workspace), next: 'Ask again with one of them as `file`.' }
  }
  const notebook = notebookFor(input, workspace)
  const index = machineIndexOf(notebook.cells, options.parts)
  const at = (place: Place) =>
    placeText(notebook, fileRangeOf(index, place, notebook.path, notebook.cells) ?? { file: notebook.path })
  const chosen = machinesOf(index, input.machine)
  const count = sumOf(chosen, ({ origin }) => origin.states.flatMap(({ transitions }) => transitions).length)
  const isShort = count > maxTransitions && input.machine === undefined
  const problems = lintCells(notebook.path, notebook.cells, options.parts, lintSettings()).filter(
    ({ severity }) => severity !== 'note',
  )
  return {
    file: notebook.name,
    ...(input.machine === undefined && { protocols: protocolsOf(index, at) }),
    machines: chosen.map((machine) => ({
      machine: nameOf(machine, index) ?? 'without a name',
      at: at(machine),
      ...(isShort ? {} : { states: stateLines(machine.origin.root, machineOutline(machine), at) }),
    })),
    ...(isShort && { next: 'Ask again with a `machine` to see its states and transitions.' }),
    ...(problems.length > 0 && {
      problems: problems.map((each) => `${placeText(notebook, each)}: ${each.rule}: ${each.text}`).slice(0, 10),
    }),
  }
}

/**
 * Outlines of the protocols. Shared properties are listed once, as is a protocol that a function creates repeatedly.
 */
function protocolsOf({ protocols }: MachineIndex, at: (place: Place) => string): (object | string)[] {
  const known = new Map<string, string>()
  const places = new Map(protocols.map((protocol) => [protocol.node, protocol]))
  return [...places.values()].map(({ title, variable, roles, properties, faults, ...place }) => {
    const name = title?.name ?? variable?.name ?? 'without a name'
    const listed = properties.map((each) => `${each.name.name} (${each.kind ? `${each.kind}, ` : ''}${at(each.name)})`)
    const same = known.get(listed.join())
    if (same === undefined && listed.length > 0) known.set(listed.join(), name)
    const constant = variable && variable.name !== name ? ` = ${variable.name}` : ''
    const nodes = roles.map((role) => `${role.count ?? 'several'} ${role.name.name}`).join(', ')
    const failing = faults.map((fault) => `, ${fault.name.name}`).join('')
    const protocol = `${name}${constant} (${at(title ?? place)}): ${nodes}${failing}`
    return same === undefined ? { protocol, properties: listed } : `${protocol}; properties of ${same}`
  })
}

/**
 * The machines whose variable or role is `wanted`; by default, those that protocols use. Machines that share their
 * states count once.
 */
function machinesOf({ machines, protocols }: MachineIndex, wanted: string | undefined): Machine[] {
  const roles = protocols.flatMap((protocol) => protocol.roles)
  const used = new Set(roles.flatMap(({ machine }) => machine?.origin ?? []))
  const all = used.size > 0 ? [...used] : [...machines]
  if (wanted === undefined) return all
  const found = machines.filter(({ variable }) => variable?.name === wanted)
  const ofRole = new Set(roles.flatMap(({ name, machine }) => (name.name === wanted && machine ? [machine] : [])))
  if (found.length > 0 || ofRole.size > 0) return found.length > 0 ? found : [...ofRole]
  const known = all.flatMap(({ variable }) => variable?.name ?? []).join(', ')
  throw new Refusal(`There is no machine "${wanted}"; there are ${known || 'none with a name'}.`)
}

/** Name of a machine's variable, or else of the role that runs it. */
const nameOf = (machine: Machine, { protocols }: MachineIndex): string | undefined =>
  machine.variable?.name ?? protocols.flatMap(({ roles }) => roles).find((role) => role.machine === machine)?.name.name

/** A line for each state, followed by the lines of its transitions. */
function stateLines(state: StateNode, outline: StateOutline, at: (place: Place) => string, initial?: string): string[] {
  const { path, key, name } = state
  const notes = [
    ...(key === initial ? ['initial'] : []),
    ...(outline.type === 'atomic' || outline.type === 'compound' ? [] : [outline.type]),
  ]
  const entry = outline.entry ? ` on entry: ${outline.entry.join(', ')}` : ''
  const exit = outline.exit ? ` on exit: ${outline.exit.join(', ')}` : ''
  const title = path.length === 0 ? 'in any state' : path.join('.')
  const place = name ? ` (${[...notes, at(name)].join(', ')})` : ''
  const transitions = outline.transitions.map(({ on, guard, target, actions }, index) => {
    const does = [
      ...(target.length > 0 ? [`→ ${target.join(' and ')}`] : []),
      ...(actions ? [`does ${actions.join(', ')}`] : []),
    ]
    return `  ${on}${guard ? ` [${guard}]` : ''} ${does.join(', ') || 'nothing'} (${at(state.transitions[index])})`
  })
  const own =
    path.length === 0 && transitions.length === 0 && !entry && !exit
      ? []
      : [`${title}${place}${entry}${exit}`, ...transitions]
  return [
    ...own,
    ...state.children.flatMap((child, index) => stateLines(child, outline.states[index], at, outline.initial)),
  ]
}
