/** A sample of the words of which Docker makes names. Source: moby/moby internal/namesgenerator/names-generator.go */
import { wordsOf } from '../../../os/shell/tools/io.ts';

const ADJECTIVES = wordsOf(`admiring amazing bold brave busy charming clever cool dazzling eager elegant epic festive
focused friendly gallant gifted happy hopeful jolly keen kind loving lucid modest nice nifty peaceful quirky relaxed
serene sharp stoic sweet trusting upbeat vibrant wizardly youthful zen`);

const SURNAMES = wordsOf(`agnesi archimedes babbage bell bohr cerf curie darwin dijkstra einstein euclid euler faraday
fermi franklin galileo gauss goodall hamilton hawking hopper hypatia kepler knuth lamarr lamport liskov lovelace
meitner mirzakhani newton noether pascal perlman ramanujan ritchie shannon tesla thompson turing`);

/** Such as `eager_lovelace`. After a collision it also gets a digit. */
export function randomName(random: () => number, isTaken: (name: string) => boolean): string {
  const pick = (words: readonly string[]): string => words[Math.floor(random() * words.length)] as string;
  let name = `${pick(ADJECTIVES)}_${pick(SURNAMES)}`;
  while (isTaken(name)) name += Math.floor(random() * 10);
  return name;
}
