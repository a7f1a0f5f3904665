/** What is wrong at a field of a lesson, such as `stops[2].until`, and what to change. */
export type Flaw = readonly [path: string, what: string];
