import type { ActionFunction, AnyStateMachine, ContextFrom, ParameterizedObject, ProvidedActor } from 'xstate'

// biome-ignore lint/suspicious/noExplicitAny: only the machine knows which events and parameters an action gets
type Any = any

type MeantAction<M extends AnyStateMachine> =
  | ActionFunction<ContextFrom<M>, Any, Any, Any, ProvidedActor, ParameterizedObject, ParameterizedObject, string, Any>
  | string
  | ParameterizedObject

/** What an action of a machine means for the model: other actions, or `null` for nothing. */
export type Meaning<M extends AnyStateMachine> = MeantAction<M> | readonly MeantAction<M>[] | null
