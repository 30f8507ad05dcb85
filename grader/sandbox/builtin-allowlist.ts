// The built-in methods and properties that sandboxed code may use. These are
// the members of ES2023, which all supported browsers have and the editor
// suggests. Code that used a newer member would pass in some runtimes and fail
// in others. Tests compare the list with the pinned Node and TypeScript's
// library. Like globals.ts, this file has no imports.

const FROM_TEXT = 'from of';
const ITERATOR = 'next @toStringTag';
const CLASS_OF_FUNCTIONS = '@toStringTag';
const GENERATOR = 'next return throw @toStringTag';

/** The allowed member names for each built-in object, in addition to those in
 *  EVERYWHERE. `@iterator` stands for Symbol.iterator. */
const MEMBERS: Readonly<Record<string, string>> = {
  'Object': `assign create defineProperties defineProperty entries freeze
    fromEntries getOwnPropertyDescriptor getOwnPropertyDescriptors
    getOwnPropertyNames getOwnPropertySymbols getPrototypeOf hasOwn is
    isExtensible isFrozen isSealed keys preventExtensions seal setPrototypeOf
    values`,
  'Object.prototype': `__defineGetter__ __defineSetter__ __lookupGetter__
    __lookupSetter__ __proto__ hasOwnProperty isPrototypeOf
    propertyIsEnumerable toLocaleString toString valueOf`,
  'Array': `${FROM_TEXT} isArray @species`,
  'Array.prototype': `at concat copyWithin entries every fill filter find
    findIndex findLast findLastIndex flat flatMap forEach includes indexOf
    join keys lastIndexOf map pop push reduce reduceRight reverse shift slice
    some sort splice toLocaleString toReversed toSorted toSpliced toString
    unshift values with @iterator @unscopables`,
  'Map': '@species',
  'Map.prototype': `clear delete entries forEach get has keys set size values
    @iterator @toStringTag`,
  'Set': '@species',
  'Set.prototype': `add clear delete entries forEach has keys size values
    @iterator @toStringTag`,
  'WeakMap': '',
  'WeakMap.prototype': 'delete get has set @toStringTag',
  'WeakSet': '',
  'WeakSet.prototype': 'add delete has @toStringTag',
  // This list includes the two symbols newer than ES2023 that cannot be deleted
  // (see SYMBOLS_THAT_STAY).
  'Symbol': `asyncDispose asyncIterator dispose for hasInstance
    isConcatSpreadable iterator keyFor match matchAll replace search species
    split toPrimitive toStringTag unscopables`,
  'Symbol.prototype': 'description toString valueOf @toPrimitive @toStringTag',
  'String': 'fromCharCode fromCodePoint raw',
  'String.prototype': `anchor at big blink bold charAt charCodeAt codePointAt
    concat endsWith fixed fontcolor fontsize includes indexOf italics
    lastIndexOf link localeCompare match matchAll normalize padEnd padStart
    repeat replace replaceAll search slice small split startsWith strike sub
    substr substring sup toLocaleLowerCase toLocaleUpperCase toLowerCase
    toString toUpperCase trim trimEnd trimLeft trimRight trimStart valueOf
    @iterator`,
  'Number': `EPSILON MAX_SAFE_INTEGER MAX_VALUE MIN_SAFE_INTEGER MIN_VALUE
    NEGATIVE_INFINITY NaN POSITIVE_INFINITY isFinite isInteger isNaN
    isSafeInteger parseFloat parseInt`,
  'Number.prototype': `toExponential toFixed toLocaleString toPrecision
    toString valueOf`,
  'Boolean': '',
  'Boolean.prototype': 'toString valueOf',
  'RegExp': `$1 $2 $3 $4 $5 $6 $7 $8 $9 $& $' $+ $_ $\` input lastMatch
    lastParen leftContext rightContext @species`,
  // unicodeSets is newer than ES2023, but V8's regexes are ten times slower
  // without it. Keeping it is harmless, since patterns with the `v` flag are
  // rejected.
  'RegExp.prototype': `compile dotAll exec flags global hasIndices ignoreCase
    multiline source sticky test toString unicode unicodeSets @match @matchAll
    @replace @search @split`,
  'JSON': 'parse stringify @toStringTag',
  'Promise': 'all allSettled any race reject resolve @species',
  'Promise.prototype': 'catch finally then @toStringTag',
  'Proxy': 'revocable',
  'Reflect': `apply construct defineProperty deleteProperty get
    getOwnPropertyDescriptor getPrototypeOf has isExtensible ownKeys
    preventExtensions set setPrototypeOf @toStringTag`,
  'BigInt': 'asIntN asUintN',
  'BigInt.prototype': 'toLocaleString toString valueOf @toStringTag',
  'Error': 'stackTraceLimit',
  'Error.prototype': 'message name toString',
  'ArrayBuffer': 'isView @species',
  'ArrayBuffer.prototype': 'byteLength slice @toStringTag',
  'DataView': '',
  'DataView.prototype': `buffer byteLength byteOffset getBigInt64 getBigUint64
    getFloat32 getFloat64 getInt16 getInt32 getInt8 getUint16 getUint32 getUint8
    setBigInt64 setBigUint64 setFloat32 setFloat64 setInt16 setInt32 setInt8
    setUint16 setUint32 setUint8 @toStringTag`,
  // The following built-ins have no global name, so `hiddenObjects` finds them
  // through prototypes.
  'TypedArray': `${FROM_TEXT} @species`,
  'TypedArray.prototype': `at buffer byteLength byteOffset copyWithin entries
    every fill filter find findIndex findLast findLastIndex forEach includes
    indexOf join keys lastIndexOf map reduce reduceRight reverse set slice some
    sort subarray toLocaleString toReversed toSorted toString values with
    @iterator @toStringTag`,
  'Function': '',
  'Function.prototype': `apply arguments bind call caller toString
    @hasInstance`,
  'AsyncFunction': '',
  'AsyncFunction.prototype': CLASS_OF_FUNCTIONS,
  'GeneratorFunction': '',
  'GeneratorFunction.prototype': CLASS_OF_FUNCTIONS,
  'GeneratorFunction.prototype.prototype': GENERATOR,
  'AsyncGeneratorFunction': '',
  'AsyncGeneratorFunction.prototype': CLASS_OF_FUNCTIONS,
  'AsyncGeneratorFunction.prototype.prototype': GENERATOR,
  'Iterator.prototype': '@iterator',
  'AsyncIterator.prototype': '@asyncIterator',
  'Array.prototype[Symbol.unscopables]': `at copyWithin entries fill find
    findIndex findLast findLastIndex flat flatMap includes keys toReversed
    toSorted toSpliced values`,
  'the iterator of an Array': ITERATOR,
  'the iterator of a Map': ITERATOR,
  'the iterator of a Set': ITERATOR,
  'the iterator of a String': ITERATOR,
  'the iterator of matchAll': ITERATOR,
};

/** All of these error classes have the same members, and so do all of the typed
 *  array classes. */
const ERRORS: readonly string[] = [
  'AggregateError', 'EvalError', 'RangeError', 'ReferenceError',
  'SyntaxError', 'TypeError', 'URIError',
];
const TYPED_ARRAYS: readonly string[] = [
  'Int8Array', 'Uint8Array', 'Uint8ClampedArray', 'Int16Array', 'Uint16Array',
  'Int32Array', 'Uint32Array', 'Float32Array', 'Float64Array',
  'BigInt64Array', 'BigUint64Array',
];

/** The members that are allowed on every function and prototype. */
const EVERYWHERE: readonly string[] = [
  'length', 'name', 'prototype', 'constructor',
];
/** In ES2023, these prototypes have no `constructor` of their own. */
const WITHOUT_CLASS: readonly string[] = [
  'Iterator.prototype', 'AsyncIterator.prototype',
];
/** These symbols are newer than ES2023, but cannot be deleted. For consistency,
 *  they are added to the JavaScript engines that lack them. */
const SYMBOLS_THAT_STAY: readonly string[] = ['asyncDispose', 'dispose'];

/** A built-in object and its allowed member names, each surrounded by spaces.
 *  Building Sets instead would noticeably slow the sandbox's startup. */
export interface AllowlistEntry {
  readonly path: string;
  readonly object: object;
  readonly members: string;
}

/** Returns the listed built-in objects that exist in this JavaScript engine. */
export function listedObjects(global: object): AllowlistEntry[] {
  const hidden = hiddenObjects();
  const listed: AllowlistEntry[] = [];
  const add = (path: string, members: string): void => {
    const object = hidden[path] ?? valueAt(global, path);
    if (object === undefined) return;
    const line = members.replaceAll('\n', ' ');
    listed.push({ path, object, members: ` ${line} ` });
  };
  for (const path in MEMBERS) add(path, MEMBERS[path]!);
  for (const name of ERRORS) {
    add(name, '');
    add(`${name}.prototype`, 'message name');
  }
  for (const name of TYPED_ARRAYS) {
    add(name, 'BYTES_PER_ELEMENT');
    add(`${name}.prototype`, 'BYTES_PER_ELEMENT');
  }
  return listed;
}

/** Returns a property key as MEMBERS spells it, such as '@iterator'. */
export function nameOfMember(key: PropertyKey): string {
  return typeof key === 'symbol'
    ? `@${key.description?.replace('Symbol.', '')}` : String(key);
}

/** Returns the object's own keys that are not on the allowlist. */
export function membersBeside(
  { path, object, members }: AllowlistEntry,
): PropertyKey[] {
  return Reflect.ownKeys(object).filter((key) => {
    const name = nameOfMember(key);
    const isEverywhere = EVERYWHERE.includes(name)
      && !(name === 'constructor' && WITHOUT_CLASS.includes(path));
    return !isEverywhere && !members.includes(` ${name} `);
  });
}

/** Deletes every member of a built-in object that is not on the allowlist. */
export function closeMembers(global: object): void {
  for (const listed of listedObjects(global)) {
    for (const key of membersBeside(listed)) {
      Reflect.deleteProperty(listed.object, key);
    }
  }
  const { Symbol: symbols } = global as { readonly Symbol: SymbolConstructor };
  for (const name of SYMBOLS_THAT_STAY) {
    if (name in symbols) continue;
    Reflect.defineProperty(symbols, name, { value: symbols(`Symbol.${name}`) });
  }
}

type Fields = Readonly<Record<string, object | undefined>>;

function valueAt(global: object, path: string): object | undefined {
  const [name = '', member] = path.split('.');
  const value = (global as Fields)[name];
  return member === undefined ? value : (value as Fields | undefined)?.[member];
}

/** Returns the built-ins that are reachable only through a value's
 *  prototype. */
function hiddenObjects(): Fields {
  const classOf = (value: object): object => value.constructor;
  const above = (value: object): object => Reflect.getPrototypeOf(value)!;
  const generator = function* (): Generator { yield; };
  const asyncGenerator = async function* (): AsyncGenerator { yield; };
  const ofGenerator = above(generator.prototype as object);
  const ofAsyncGenerator = above(asyncGenerator.prototype as object);
  const iterator = above(ofGenerator);
  const typedArray = above(Int8Array);
  return {
    'TypedArray': typedArray,
    'TypedArray.prototype': above(Int8Array.prototype),
    'Function': classOf(classOf),
    'Function.prototype': above(classOf),
    'AsyncFunction': classOf(async () => {}),
    'AsyncFunction.prototype': above(async () => {}),
    'GeneratorFunction': classOf(generator),
    'GeneratorFunction.prototype': above(generator),
    'GeneratorFunction.prototype.prototype': ofGenerator,
    'AsyncGeneratorFunction': classOf(asyncGenerator),
    'AsyncGeneratorFunction.prototype': above(asyncGenerator),
    'AsyncGeneratorFunction.prototype.prototype': ofAsyncGenerator,
    'Iterator.prototype': iterator,
    'AsyncIterator.prototype': above(ofAsyncGenerator),
    'Array.prototype[Symbol.unscopables]': Array.prototype[Symbol.unscopables],
    'the iterator of an Array': above([].values()),
    'the iterator of a Map': above(new Map().values()),
    'the iterator of a Set': above(new Set().values()),
    'the iterator of a String': above(''[Symbol.iterator]()),
    'the iterator of matchAll': above(''.matchAll(/a/g)),
  };
}
