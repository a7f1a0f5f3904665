import { NoComparison } from './ui/features/compare/NoComparison.tsx';
import { TEXT } from './ui/features/compare/text.ts';
import { renderPage } from './ui/kit/failures/render-page.tsx';
import './ui/kit/styles/fonts.css';
import './scene/kit/tokens.css';
import './ui/kit/styles/base.css';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');
document.title = TEXT.pageTitle;

renderPage(root, <NoComparison />);
