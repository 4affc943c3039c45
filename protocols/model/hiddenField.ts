/** Lets a subclass add its private fields to an existing object. */
class Existing {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: this is how the subclass gets the object as `this`
    return object
  }
}

interface HiddenField<T> {
  get(object: object): T | undefined
  /** @param object must not be frozen yet */
  set(object: object, value: T): void
}

/** Like a `WeakMap`, for objects that each step makes anew. In V8, a `WeakMap` takes a microsecond for each of them. */
export function hiddenField<T>(): HiddenField<T> {
  return class Field extends Existing {
    #value: T | undefined

    static get(object: object): T | undefined {
      return #value in object ? object.#value : undefined
    }

    static set(object: object, value: T): void {
      const field = #value in object ? object : new Field(object)
      field.#value = value
    }
  }
}
