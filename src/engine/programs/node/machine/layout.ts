/**
 * Where QuickJS and its allocator keep things. The C interface can neither collect garbage nor report a rejected promise,
 * so the machine reads and writes these words itself. Offsets count words, and hold for the version in package.json.
 * Sources: quickjs.c (JSRuntime, JSContext, JSObject, JSShape, JSString) and Emscripten's dlmalloc.c (malloc_state)
 */

export const RUNTIME = {
  malloc: 0,
  free: 1,
  realloc: 2,
  allocatedBytes: 5,
  atomPlaces: 11,
  atoms: 14,
  collectedList: 20,
  collectAtBytes: 27,
  rejectionTracker: 40,
} as const;

export const CONTEXT = { interruptCounter: 58 } as const;

/** The header of all that the garbage collector knows. Its first word counts references. */
export const COLLECTED = { flags: 1, link: 2, words: 4 } as const;
export const COLLECTED_TYPE = { mask: 15, object: 0, bytecode: 1, shape: 2 } as const;

export const OBJECT = { shape: 5, properties: 6, data: 8, elements: 9, elementCount: 10 } as const;
export const ARRAY_CLASS = 2;

/** A property has a word with its flags in the top six bits, and a word with its name. */
export const SHAPE = { propertyCount: 8, prototype: 11, properties: 12 } as const;
/** The flags of a property that holds something other than a value, such as a getter. */
export const NOT_A_VALUE = 0x30;

/** The top bit of the length says that each character has two bytes. */
export const STRING = { length: 1, characters: 4 } as const;
export const ROPE = { left: 4, right: 6 } as const;

/** A value is a word of data and then a tag. Tags from `first` to `object` mean that the data is a pointer. */
export const TAG = { first: -9, symbol: -8, string: -7, rope: -6, object: -1, integer: 0, boolean: 1 } as const;

/** These are indices into the whole memory. */
export const ALLOCATOR = { firstChunk: 22021, spareChunk: 22022, topChunk: 22023 } as const;
