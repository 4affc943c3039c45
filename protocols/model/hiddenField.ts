/** A constructor that returns its argument, so that a subclass adds its private fields to that object. */
class Given {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: that is its purpose
    return object
  }
}

/**
 * Like a WeakMap, but each value is a private field of its key, which no other code can see. A WeakMap with millions of
 * short-lived keys slows down the garbage collector.
 */
export function hiddenField<Value>(): Pick<Map<object, Value>, 'get'> & { set(key: object, value: Value): void } {
  // An engine may refuse new private fields on frozen objects.
  const ofFrozen = new WeakMap<object, Value>()
  class Field extends Given {
    #value: Value | undefined

    static get(key: object): Value | undefined {
      return #value in key ? key.#value : ofFrozen.get(key)
    }

    static set(key: object, value: Value): void {
      if (#value in key) key.#value = value
      else if (Object.isExtensible(key)) new Field(key).#value = value
      else ofFrozen.set(key, value)
    }
  }
  return Field
}
