/**
 * Random choices that a saved run wants made again. For each key, such as `name Pod/default/web-55f6bd99f5-`, it says what
 * was chosen the first time (0), the second time (1), and so on.
 */
export type SavedChoices = Readonly<Record<string, Readonly<Record<number, string>>>>;
