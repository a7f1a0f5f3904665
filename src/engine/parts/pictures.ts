import { answerPicture } from '../observe/pictures/index.ts';

/** The queries of the pictures of ideas. */
export default { answerPicture };
