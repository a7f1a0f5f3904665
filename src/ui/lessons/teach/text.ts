import notes from '../../../languages/en/teach/notes.json';
import poll from '../../../languages/en/teach/poll.json';
import room from '../../../languages/en/teach/room.json';
import student from '../../../languages/en/teach/student.json';
import { catalogue } from '../../../words/catalogue.ts';

export const ROOM = catalogue('teach/room', room);
export const STUDENT = catalogue('teach/student', student);
export const POLL = catalogue('teach/poll', poll);
export const NOTES = catalogue('teach/notes', notes);
