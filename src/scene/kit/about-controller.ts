import english from '../../languages/en/controllers.json';
import { catalogue } from '../../words/catalogue.ts';

const TEXT = catalogue('controllers', english);

/** The controllers that run in a controller manager, by their upstream names. */
interface AboutController {
  readonly name: string;
  /** What it compares, and what it does about a difference. */
  readonly does: string;
}

const CONTROLLERS: Readonly<Record<string, AboutController>> = TEXT.known;

/** One that is not listed is called by its own name. */
export function aboutController(id: string): AboutController {
  const known = CONTROLLERS[id];
  if (known !== undefined) return known;
  if (id.startsWith('operator:')) return { name: id.slice('operator:'.length), does: TEXT.operator };
  const words = id.replace(/-controller$/, '').replaceAll('-', ' ');
  return {
    name: words.charAt(0).toUpperCase() + words.slice(1),
    does: TEXT.other,
  };
}
