/**
 * A shortcut from the actions that send and emit to the engine's compiled steps. Such an action has a *letter*, which
 * does what XState would make of the action. Inside `enqueueActions`, a compiled step gets little more than the letter,
 * because building one of XState's actions costs more than the rest of a step.
 */
import type { ActionArgs, EventObject, MachineContext } from 'xstate'
import { hiddenField } from '../hiddenField.js'

type Args = ActionArgs<MachineContext, EventObject, EventObject>

/** Takes what a step sends and emits. */
export interface Outbox {
  /** @param message is the outbox's to keep */
  send(to: string, message: EventObject): void
  emit(event: EventObject): void
  /** The receivers that a name stands for. The outbox may remember them. */
  receivers(name: string, find: (args: Args, name: string) => readonly string[]): readonly string[]
}

export type Letter = (outbox: Outbox, args: Args, params: unknown) => void

interface LightAction {
  (): void
  resolve: typeof resolveLight
  letter: Letter
  make: () => object
}

// These are hidden, because a check treats the variables that a function captures as part of the protocol.
const letters = hiddenField<Letter>()

class Switch {
  #isOn = false

  get isOn(): boolean {
    return this.#isOn
  }

  turn(isOn: boolean): void {
    this.#isOn = isOn
  }
}

/** On while a compiled step is inside the function of an `enqueueActions`. */
export const collecting = new Switch()

/** An action with a letter. @param make builds the action that XState runs */
export function withLetter(letter: Letter, make: () => object): object {
  if (collecting.isOn) {
    const light = (() => {}) as LightAction
    light.resolve = resolveLight
    light.letter = letter
    light.make = make
    return light
  }
  const action = make()
  letters.set(action, letter)
  return action
}

/** A light action may outlive its step, so XState can run it, too. */
function resolveLight(_scope: unknown, snapshot: unknown, _args: unknown, _params: unknown, light: LightAction) {
  return [snapshot, undefined, [light.make()]] as const
}

/** Such an action has no functions of XState, and no statechart shows it. */
export const isLight = (action: object): boolean => (action as LightAction).resolve === resolveLight

/** `undefined` for any other action, and for a copy, whose functions may have been replaced. */
export const letterOf = (action: object): Letter | undefined =>
  isLight(action) ? (action as LightAction).letter : letters.get(action)
