// Polyfills symbols as WeakMap and WeakSet keys, which Firefox supports only
// since version 146. It is the only ES2023 feature that a supported browser
// lacks. Like globals.ts, this file has no imports.

type Method = (this: object, key: unknown, value?: unknown) => unknown;
type Methods = Record<string, Method>;

/** Installs the polyfill, unless the JavaScript engine has native support. */
export function openWeakKeys(): void {
  try {
    new WeakSet().add(Symbol('key'));
  } catch {
    takeSymbols(WeakMap.prototype as unknown as Methods, 'set');
    takeSymbols(WeakSet.prototype as unknown as Methods, 'add');
  }
}

/** Stores symbol keys in a side Map that lives as long as the collection. */
function takeSymbols(owner: Methods, write: string): void {
  const kept = new WeakMap<object, Map<unknown, unknown>>();
  for (const name of ['delete', 'get', 'has', write]) {
    const own = owner[name];
    if (own === undefined) continue;
    const method: Method = function method(key, value) {
      // Symbol.for() symbols are never valid weak keys, so use the native
      // method.
      if (typeof key !== 'symbol' || Symbol.keyFor(key) !== undefined) {
        return Reflect.apply(own, this, [key, value]);
      }
      const symbols = kept.get(this) ?? new Map<unknown, unknown>();
      if (name !== write) {
        return (symbols as unknown as Methods)[name]!(key);
      }
      kept.set(this, symbols.set(key, value));
      return this;
    };
    Reflect.defineProperty(owner, name, { value: method });
  }
}
