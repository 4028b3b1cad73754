//! The release page's later WebAssembly modules. The splitter goes by what each entry point can reach, so code stays in a
//! module only while nothing outside it calls that code by name.

/// A later module could not be loaded.
pub(crate) struct LoadError;

/// Reloading helps once the host has a newer page, whose modules have other names.
pub(crate) const FAILED: &str = "This couldn’t be loaded. Check the connection, then try again or reload the page.";

impl From<LoadError> for String {
    fn from(LoadError: LoadError) -> Self {
        "part of the program couldn’t be loaded. Check the connection, then try again or reload the page".to_owned()
    }
}

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for LoadError {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Self {
        Self
    }
}

/// Defines the asynchronous function `$load`, which loads the module `$module` and then calls its entry point `$link`. Builds other
/// than the release page have one module, so there is nothing to load.
macro_rules! later_module {
    ($(#[$doc:meta])* $module:ident: $visibility:vis fn $load:ident() -> $Code:ty = $link:path) => {
        $(#[$doc])*
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($module, fallible)]
        $visibility fn $load() -> Result<$Code, $crate::ui::kit::modules::LoadError> {
            Ok($link())
        }

        $(#[$doc])*
        #[cfg(not(feature = "split"))]
        $visibility async fn $load() -> Result<$Code, $crate::ui::kit::modules::LoadError> {
            Ok($link())
        }
    };
}

pub(crate) use later_module;
